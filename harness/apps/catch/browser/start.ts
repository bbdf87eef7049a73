// The page's first script. The game has nothing to show before `main.ts` is unpacked.
import { unpackPage } from '../../../web/unpack-page.ts';

void unpackPage();

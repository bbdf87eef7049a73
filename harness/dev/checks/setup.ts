// The quick checks share their threads, and loading an attempt freezes built-ins. With that done first, the order of
// the files doesn't matter.
import { protectBuiltIns } from '../../engine/guarantee/language/built-ins.ts';

protectBuiltIns();

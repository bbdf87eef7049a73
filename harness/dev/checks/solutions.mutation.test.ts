import { ourExercises } from './asked.ts';
import { testWholeSolutions } from './whole-solution.ts';

await testWholeSolutions(ourExercises);

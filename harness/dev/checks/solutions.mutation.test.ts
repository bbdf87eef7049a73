import { isCore } from '../../workspace/exercises/curriculum.ts';
import { ourExercises } from './asked.ts';
import { testStubs, testWholeSolutions } from './solution-tests.ts';

await testWholeSolutions(ourExercises);
testStubs(ourExercises.filter((each) => !isCore(each)));

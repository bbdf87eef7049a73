import * as clusters from './question-clusters.ts';
import * as pictures from '../question-pictures.ts';
import { type WarmUpQuestion, question, type Reaction } from './question.ts';

/** The warm-up questions of the five core exercises, by their numbers. question.ts explains the fields. */
export const coreQuestions: Readonly<Record<string, WarmUpQuestion>> = {
  '00': question({
    asks: 'Anna and Ben have 2 votes each. Who wins?',
    more: 'How many of n votes does it take to win?',
    answers: ['n / 2', 'n', 'Math.floor(n / 2) + 1', 'n - 1'],
    says: (votes) => {
      if (votes <= 2) {
        const why = `majority(4) is ${votes}, so each of them thinks it's the only winner.`;
        return ['bad', 'Both of them win.', `${why} That's a split brain.`];
      }
      return votes === 3
        ? ['good', "They can't both win.", 'majority(4) is 3, and each of them has only 2 votes.']
        : ['bad', 'One crash, and nobody wins.', `majority(4) is ${votes}, but only 3 can vote.`];
    },
    draws: clusters.votes,
  }),

  '01': question({
    asks: 'At what time do you read this letter?',
    more: 'Your clock says 3, but the letter was written at 7. Set your clock to a time that makes sense.',
    line: 'time = ',
    answers: ['4', '7', '8', '9'],
    says: (time) =>
      time <= 7
        ? [
            'bad',
            "You can't have read it yet.",
            time === 7
              ? 'It was written at 7, and a letter takes some time.'
              : `It was written at 7, and you say it's ${time}.`,
          ]
        : [
            'good',
            'Now it makes sense.',
            time === 8
              ? "You read it after it was written. That's how a Lamport clock works."
              : `${time} works. A Lamport clock takes the earliest time that does: 8.`,
          ],
    draws: pictures.drawLetter,
  }),

  '02': question({
    asks: 'How many of three servers do you ask?',
    more: "Alice saved a new value on two of them. You don't know which two, and one server may be down.",
    line: 'ask = ',
    says: {
      1: ['bad', 'You get the old value.', 'You asked r3, and it never heard of the new one.'],
      2: [
        'good',
        'One of them always knows.',
        "2 + 2 is more than 3, so you can't miss both of Alice's servers.",
      ],
      3: ['bad', 'One crash, and you wait forever.', "r3 is down, and you're waiting for it."],
    },
    draws: clusters.quorum,
  }),

  '05': question({
    asks: 'Which lunch can you safely order?',
    more: "It's settled for good once two of three friends say yes to the same thing. One hasn't said yes to anything, another has said yes to sushi, and the third won't answer. You want tacos, or at least pizza.",
    line: 'order = ',
    says: {
      pizza: twoLunches('pizza'),
      sushi: [
        'good',
        'Sushi it is.',
        "If the third friend said yes to it, too, it's already settled. But what if the first had said yes to pizza?",
      ],
      tacos: twoLunches('tacos'),
    },
    draws: clusters.lunch,
  }),

  '06': question({
    asks: 'You forgot whether you voted. Do you vote?',
    more: "You're s2, and you've just restarted after a crash. s3 asks for your vote. Two of three votes make a leader.",
    line: 'vote = ',
    says: {
      yes: [
        'bad',
        'Now one term has two leaders.',
        'You had already voted for s1 in this term, before the crash.',
      ],
      no: [
        'good',
        'Only s1 leads.',
        'You had already voted for it. How could you remember that next time?',
      ],
    },
    draws: clusters.election,
  }),
};

function twoLunches(order: string): Reaction {
  const why = 'If the third friend said yes to sushi, too, it was already settled.';
  return ['bad', 'Now there may be two lunches.', `${why} And now you order ${order}.`];
}

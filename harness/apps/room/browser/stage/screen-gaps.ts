// What a public screen can't follow, in words for that screen and for the instructor.
export const SCREEN_GAPS = {
  clicks: {
    screen: 'This screen shows what is typed here, but no clicks and no scrolling.',
    instructor: 'Other screens show what you type here, but not your clicks or scrolling.',
  },
  page: {
    screen: "This screen doesn't follow what the instructor does on this page.",
    instructor: "Other screens don't follow what you do on this page.",
  },
  'secret code': {
    screen: "This screen doesn't show the code that the instructor types.",
    instructor: "Other screens don't get what you type, because the solutions are secret.",
  },
  'secret slides': {
    screen: "This screen doesn't show the slides.",
    instructor: "Other screens don't get the slides, because the solutions are secret.",
  },
  'whole run': {
    screen: "The instructor has opened the whole run, which this screen doesn't follow.",
    instructor: "Other screens don't follow the whole run. They still show the story.",
  },
} as const;

export type ScreenGap = keyof typeof SCREEN_GAPS;

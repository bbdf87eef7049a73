// Why an archive or a download can't be read. Each reason completes a sentence such as "ada.zip isn't graded: …".

/** An archive is past one of the limits in limits.ts. */
export class ArchiveTooLarge extends Error {
  /** @param limit such as `300 MB` */
  constructor(limit: string) {
    super(`it has more than ${limit}, so unpack it yourself`);
  }
}

export const CUT_OR_DAMAGED = "it's damaged or cut off, so ask for it again";
export const DAMAGED = "it's damaged, so ask for it again";

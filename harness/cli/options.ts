// The command-line arguments and options that several commands share, and the parsers for their numbers.
import { Argument, InvalidArgumentError, Option } from 'commander';

/** The exercise that a command is about. */
export function exerciseArgument(): Argument {
  return new Argument(
    '[exercise]',
    'for example 01 or lamport. Default: the folder you are in, or the exercise that you are at',
  );
}

/** Somebody's code instead of what's in this checkout. */
export function fromOption(): Option {
  return new Option('--from <folder>', "somebody's checkout, folder, file or ZIP, or solutions");
}

/** The class that something is for. */
export function handOutOption(): Option {
  return new Option(
    '--hand-out <folder>',
    'for the class with this hand-out. Default: the one that you made last',
  );
}

const ONE_GUARANTEE = "one guarantee alone, by its id or its level's number";

/** One guarantee alone. */
export function guaranteeArgument(): Argument {
  return new Argument('[guarantee]', ONE_GUARANTEE);
}

/** Selects one guarantee, like the argument `guarantee`, but as an option, for commands that take many exercises. */
export function onlyOption(): Option {
  return new Option('-t, --only <guarantee>', ONE_GUARANTEE);
}

export function seedOption(): Option {
  return new Option('--seed <number>', 'other random runs').argParser(wholeNumber);
}

export function runsOption(description: string): Option {
  return new Option('--runs <number>', description).argParser(positive);
}

export function killsOption(): Option {
  const option = new Option('--kills <number>', 'kill random servers that often, and judge it');
  return option.argParser(positive);
}

export function cutsOption(): Option {
  const option = new Option('--cuts <number>', 'cut the leader off that often, and judge it');
  return option.argParser(positive);
}

export function wholeNumber(text: string): number {
  const number = Number(text);
  if (text.trim() !== '' && Number.isSafeInteger(number)) return number;
  throw new InvalidArgumentError('It has to be a whole number.');
}

export function positive(text: string): number {
  const number = wholeNumber(text);
  if (number >= 1) return number;
  throw new InvalidArgumentError('It has to be a whole number, 1 or more.');
}

export function portNumber(text: string): number {
  const port = Number(text);
  if (/^\d+$/.test(text) && port < 2 ** 16) return port;
  throw new InvalidArgumentError('It has to be a number from 0 to 65535.');
}

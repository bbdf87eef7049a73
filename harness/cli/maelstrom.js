#!/usr/bin/env node
// Maelstrom starts this file for every node: exercises/03-linearizable-register/maelstrom.md.
import { Console } from 'node:console';
import { pathToFileURL } from 'node:url';
import { programFile } from '../workspace/build/programs.js';

// Maelstrom takes every line on stdout for a message.
globalThis.console = new Console(process.stderr);

const { playNode } = await import(pathToFileURL(await programFile('maelstromNode')).href);
await playNode();

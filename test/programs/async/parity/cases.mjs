import directories from './directories.mjs';
import fetch from './fetch.mjs';
import fs from './fs.mjs';
import fsArguments from './fs-arguments.mjs';
import http from './http.mjs';
import httpArguments from './http-arguments.mjs';
import library from './library.mjs';
import net from './net.mjs';
import options from './options.mjs';
import recent from './recent.mjs';
import runtime from './runtime.mjs';
import sending from './sending.mjs';
import socketEvents from './socket-events.mjs';
import socketState from './socket-state.mjs';
import timers from './timers.mjs';
import webArguments from './web-arguments.mjs';

const named = ([group, table]) => Object.entries(table).map(([name, run]) => [`${group}: ${name}`, run]);

export const cases = Object.fromEntries(
  Object.entries({
    runtime,
    recent,
    library,
    fs,
    net,
    socketEvents,
    http,
    sending,
    fetch,
    options,
    timers,
    directories,
    fsArguments,
    socketState,
    httpArguments,
    webArguments,
  }).flatMap(named),
);

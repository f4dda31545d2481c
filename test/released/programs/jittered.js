// jittered.js
import { defineProtocol } from 'splitbrain';
import echo, { Echo } from './echo.js';

class Jittered extends Echo {
  ping() {
    super.ping();
    this.setTimer('Retry', 20_000 + Math.floor(Math.random() * 1_000_000)); // Should be this.random().
  }
}

export default defineProtocol({ ...echo, node: Jittered });

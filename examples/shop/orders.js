import { setTimeout as sleep } from 'node:timers/promises';
import axios from 'axios';
import express from 'express';

const payments = axios.create({ baseURL: process.env.PAYMENTS_URL, timeout: 1000 });
const app = express();

app.put('/orders/:id', async (req, res) => {
  while (!(await payments.post('/charges', { order: req.params.id }).catch(() => null))) await sleep(200);
  res.json({ state: 'paid' });
});
app.listen(3000);

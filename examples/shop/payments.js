import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const app = express().use(express.json());

app.post('/charges', async (req, res) => {
  const { order } = req.body;
  const key = process.env.UNIQUE_KEY ? order : null;
  await pool.query('insert into charges values ($1, $2) on conflict do nothing', [order, key]);
  res.sendStatus(201);
});
app.get('/charges', async (_, res) => res.json((await pool.query('select order_id from charges')).rows));
app.listen(3000);

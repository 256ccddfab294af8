/** Starts PostgreSQL or MySQL on loopback, in a folder of its own. Their programs have to be on the PATH. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import mysql from 'mysql2/promise';
import pg from 'pg';

const HOST = '127.0.0.1';

/** Neither server runs as root. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

function program(name) {
  const folders = [...process.env['PATH'].split(path.delimiter), ...globSync('/usr/lib/postgresql/*/bin'), '/usr/sbin'];
  const file = folders.map((folder) => path.join(folder, name)).find((each) => existsSync(each));
  if (!file) throw new Error(`${name} isn't on the PATH. Install postgresql and mysql-server, as from conda-forge.`);
  return file;
}

const PRODUCTS = {
  PostgreSQL: {
    create: (data) => ['initdb', '-D', data, '-U', 'test', '-A', 'trust', '--no-sync'],
    run: (data, port) => [
      'postgres',
      '-D',
      data,
      '-h',
      HOST,
      '-p',
      port,
      '-k',
      data,
      '-F',
      '-c',
      'deadlock_timeout=20ms',
    ],
    begin: (level) => [`begin isolation level ${level}`],
    waiting: 'select count(*) from pg_stat_activity where cardinality(pg_blocking_pids(pid)) > 0',
    isExpected: ({ code }) => ['23505', '40001', '40P01'].includes(code),
    async connect(port) {
      const client = new pg.Client({ host: HOST, port, user: 'test', database: 'postgres' });
      await client.connect();
      return { query: (text) => client.query({ text, rowMode: 'array' }), end: () => client.end() };
    },
  },
  MySQL: {
    create: (data) => ['mysqld', '--no-defaults', '--initialize-insecure', `--datadir=${data}`],
    run: (data, port) => [
      'mysqld',
      '--no-defaults',
      `--datadir=${data}`,
      `--bind-address=${HOST}`,
      `--port=${port}`,
      `--socket=${data}/socket`,
      '--mysqlx=0',
      '--skip-log-bin',
      '--innodb-flush-log-at-trx-commit=0',
    ],
    begin: (level) => [`set transaction isolation level ${level}`, 'begin'],
    waiting: "select count(*) from performance_schema.data_locks where lock_status = 'WAITING'",
    isExpected: ({ code }) => ['ER_DUP_ENTRY', 'ER_LOCK_DEADLOCK'].includes(code),
    async connect(port) {
      const client = await mysql.createConnection({
        host: HOST,
        port,
        user: 'root',
        database: 'sys',
        rowsAsArray: true,
      });
      const query = async (text) => {
        const [rows] = await client.query(text);
        return { rows, rowCount: rows['affectedRows'] };
      };
      return { query, end: () => client.end() };
    },
  },
};

async function freePort() {
  const probe = createServer().listen(0, HOST);
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

/** Runs the work with three connections, and stops the server afterward. */
export async function withServer(name, work) {
  const product = PRODUCTS[name];
  const folder = mkdtempSync(path.join(tmpdir(), 'flows-'));
  chmodSync(folder, 0o777);
  const [data, port] = [path.join(folder, 'data'), await freePort()];
  const [[creator, ...creation], [runner, ...options]] = [product.create(data), product.run(data, String(port))];
  execFileSync(program(creator), creation, { ...USER, cwd: folder, stdio: 'pipe' });
  const child = spawn(program(runner), options, { ...USER, cwd: folder, stdio: 'ignore' });
  const exited = once(child, 'exit');
  const clients = [];
  try {
    for (let tries = 0; clients.length < 3; tries++) {
      try {
        clients.push(await product.connect(port));
      } catch (error) {
        if (child.exitCode !== null || tries > 600) throw error;
        await sleep(200);
      }
    }
    return await work({ ...product, admin: clients[0], sessions: clients.slice(1) });
  } finally {
    await Promise.all(clients.map((client) => client.end()));
    child.kill();
    await exited;
    rmSync(folder, { recursive: true, force: true });
  }
}

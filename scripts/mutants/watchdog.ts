/** Ends this process in an endless loop. The limit is on processor time, so a busy machine changes no result. */
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const deadline = (
  isMainThread ? new Float64Array(new SharedArrayBuffer(8)).fill(Infinity) : workerData
) as Float64Array;

function spent(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export function allow(seconds: number): void {
  deadline[0] = spent() + seconds;
}

if (isMainThread) new Worker(import.meta.filename, { workerData: deadline }).unref();
else setInterval(() => spent() > deadline[0]! && process.kill(process.pid, 'SIGKILL'), 200);

/**
 * Stands for the fleet of request routers. They send single requests and batches straight to the leaders, so those
 * need no transaction coordinator (ATC 2023, section 3.1).
 */
import { FrontEnd, type Task } from './front-end.ts';

export class RequestRouter extends FrontEnd {
  onRestart(): void {}

  protected conclude(task: Task): void {
    this.respond(task);
  }
}

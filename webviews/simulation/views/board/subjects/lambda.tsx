/** Bars that compare the latencies of Lambda's invocations. */
import type { Latencies } from '../../../../../src/shared/contract/simulation/views/subjects/lambda.ts';

export function LatencyBars({ bars, scale }: Latencies) {
  return (
    <div class="board-latencies">
      {bars.map(({ text, tone, caption, total, stages }, index) => (
        <div key={index} data-tone={tone}>
          <small>{caption}</small>
          <strong>{text}</strong>
          <b>{total}</b>
          <div class="board-stages">
            {stages.map((stage, stageIndex) => (
              <div
                key={stageIndex}
                data-tone={stage.tone}
                title={stage.text}
                style={{ width: `${(100 * stage.duration) / scale}%` }}
              >
                <span>{stage.text}</span>
              </div>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

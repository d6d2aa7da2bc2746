import { useQuery } from "../../api/query";
import type { Rtt } from "../../api/schema";
import { Await, Card } from "../../components/Page";
import { None } from "../../components/Time";
import { t } from "../../i18n/i18n";

/** Shades are by milliseconds, not by rank: in one rack all are pale. */
const shadeOf = (ms: number) => [2, 10, 50].filter((limit) => ms >= limit).length;

export function RoundTrips() {
  const answer = useQuery<Rtt>("/v1/nodes/rtt", { on: ["node"], every: 10_000 });
  return (
    <Card title={t("Round trips, in milliseconds")}>
      <Await of={answer}>
        {({ nodes, rtt_ms: rows, regions }) => (
          <div class="round-trips" tabIndex={0} role="group" aria-label={t("Round trips, in milliseconds")}>
            <table>
              <thead>
                <tr>
                  <td />
                  {nodes.map((name) => (
                    <th key={name} scope="col">
                      {name}
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {nodes.map((name, i) => (
                  <tr key={name}>
                    <th scope="row">{name}</th>
                    {rows[i]?.map((ms, j) => (
                      <td key={j} class="ticking" data-shade={ms === null || i === j ? undefined : shadeOf(ms)}>
                        {i !== j && (ms?.toFixed(ms < 10 ? 1 : 0) ?? <None />)}
                      </td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
            <p class="spaced">
              {regions.map(({ regions: ends, rtt_ms: ms }) => (
                <span key={ends.join()} class="tag ticking">
                  {ends.join(" ↔ ")} {ms.toFixed(1)}
                </span>
              ))}
            </p>
          </div>
        )}
      </Await>
    </Card>
  );
}

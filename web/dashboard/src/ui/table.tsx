import { h, type ComponentChildren } from "preact";

export interface Column<Row> {
  title: string;
  cell: (row: Row) => ComponentChildren;
  /** Aligns it to the right. */
  number?: boolean;
  /** The address at which the table is sorted by this column. */
  sortAt?: string;
  sorted?: boolean;
}

export function Table<Row>({ label, rows, columns, empty = "There are none." }:
  { label: string; rows: Row[]; columns: (Column<NoInfer<Row>> | false)[]; empty?: string }) {
  if (rows.length === 0)
    return <p class="dim">{empty}</p>;
  const shown = columns.filter(x => x !== false);
  const align = (x: Column<Row>) => x.number ? "number" : undefined;
  return (
    <div class="scrolls" tabIndex={0} role="group" aria-label={label}>
      <table>
        <thead>
          <tr>
            {shown.map(x =>
              <th key={x.title} class={align(x)} aria-sort={x.sorted ? "descending" : undefined}>
                {x.sortAt ? <a href={x.sortAt}>{x.title}{x.sorted && " ↓"}</a> : x.title}
              </th>)}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) =>
            <tr key={i}>{shown.map(x => <td key={x.title} class={align(x)}>{x.cell(row)}</td>)}</tr>)}
        </tbody>
      </table>
    </div>
  );
}

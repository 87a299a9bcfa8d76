package narrative

import (
	"html/template"
	"io"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/dispute/overview"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// HTML writes a story as one page that needs nothing else: to read, to print, and to send.
func HTML(w io.Writer, s *replay.Story, o Options) error {
	v := Of(s, o)
	return page.Execute(w, struct {
		*View
		words
		AllChecks bool
	}{v, words{texts.In(string(v.Lang))}, o.AllChecks})
}

// T is a text, for the template.
func (w words) T(name string) string { return w.of(name) }

// Style is the CSS of the page, for other documents that are printed with it.
const Style = `
body{font:15px/1.5 system-ui,"Noto Sans CJK SC",sans-serif;color:#111;background:#fff;max-width:56rem;margin:2rem auto;padding:0 1rem}
h1{font-size:1.5rem;overflow-wrap:anywhere}h2{font-size:1.1rem;margin-top:2rem}.summary{font-size:1.15rem;font-weight:600}summary{cursor:pointer;margin:.5rem 0}
dl{display:grid;grid-template-columns:max-content 1fr;gap:.2rem 1rem}dt{color:#555}dd{margin:0;overflow-wrap:anywhere}
table{border-collapse:collapse;width:100%}th,td{text-align:left;padding:.3rem .5rem;border-bottom:1px solid #ccc;vertical-align:top}
td.n,th.n{text-align:right;font-variant-numeric:tabular-nums}tr.bad{font-weight:600;background:#fde8e8}small{color:#555}
ol{padding-left:1.2rem}li{margin-bottom:.8rem;break-inside:avoid}tr{break-inside:avoid}
@media print{body{margin:0;max-width:none;font-size:10pt}tr.bad{background:none}@page{size:A4;margin:18mm}}
`

var page = template.Must(template.New("report").Parse(`
{{- define "facts"}}<dl>{{range .}}<dt>{{.Name}}</dt><dd>{{.Value}}</dd>{{end}}</dl>{{end}}
{{- define "head"}}<thead><tr><th>{{.T "rule"}}</th><th class="n">{{.T "limit"}}</th><th class="n">{{.T "used"}}</th><th class="n">{{.T "this"}}</th><th>{{.T "decision"}}</th></tr></thead>{{end}}
{{- define "check"}}<td>{{.Title}}{{with .Finding}}<br>{{.}}{{end}}<br><small>{{.Rule}}</small></td><td class="n">{{.Limit}}</td><td class="n">{{.Used}}</td><td class="n">{{.Asked}}</td><td>{{.Result}}</td>{{end -}}
<!DOCTYPE html>
<html lang="{{.Lang}}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{{.Title}}</title>
<style>` + Style + overview.PrintStyle + `</style></head><body>
<h1>{{.Overview.Title}}</h1>
{{.Overview.HTML "print"}}
<h2>{{.Title}}</h2>
{{if .People.Facts}}{{template "facts" .People.Facts}}
<h2>{{.Proof.Title}}</h2>
{{template "facts" .Proof.Facts}}
<h2>{{.Rules.Title}}</h2>
{{with .Decided}}<p>{{.}}</p>{{end}}{{template "facts" .Rules.Facts}}
{{else}}{{template "facts" .Conclusion}}{{template "facts" .Facts}}
{{end}}{{if .Checks}}{{with .Failed}}<table>{{template "head" $}}<tbody>
{{range .}}<tr{{if not .Approved}} class="bad"{{end}}>{{template "check" .}}</tr>
{{end}}</tbody></table>
{{end}}{{with .Passed}}<details{{if $.AllChecks}} open{{end}}><summary>{{$.Say "replay.passed" "n" (len .)}}</summary><table>{{template "head" $}}<tbody>
{{range .}}<tr>{{template "check" .}}</tr>
{{end}}</tbody></table></details>
{{end}}{{end}}{{with .Steps}}<h2>{{$.T "steps"}}</h2>
<ol>{{range .}}<li>{{.What}}<br>
{{range .Moved}}<small>{{.Name}}: {{.Before}} → {{.After}}</small> · {{end}}<small>{{.State}}</small><br>
<small>{{.At.Format "2006-01-02 15:04:05 -07:00"}} · {{.By}} · {{$.T "event"}} {{.Revision}} {{.Event}} · {{$.T "recorded"}} {{.Recorded.Format "2006-01-02 15:04:05 -07:00"}}</small></li>
{{end}}</ol>
{{end}}<p><small>{{.T "note"}}</small></p>
</body></html>
`))

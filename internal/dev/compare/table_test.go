package compare

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
)

// The indexes of the two sides.
const release, tree = 0, 1

// figure is one measured value. More is better if its unit is a rate, such as payouts/s.
type figure struct {
	name  string
	value float64
	unit  string
}

// row holds a figure's values of all rounds, for each side.
type row struct {
	name, unit string
	values     [2][]float64
}

type table []*row

// add records a round of one benchmark. Both sides have the same figures in the same order.
func (t *table) add(ofRelease, ofTree []figure) {
	for i, f := range ofRelease {
		at := slices.IndexFunc(*t, func(r *row) bool { return r.name == f.name })
		if at < 0 {
			at, *t = len(*t), append(*t, &row{name: f.name, unit: f.unit})
		}
		r := (*t)[at]
		r.values[release], r.values[tree] = append(r.values[release], f.value), append(r.values[tree], ofTree[i].value)
	}
}

// print writes a Markdown table.
func (t *table) print(out io.Writer, compared bool) {
	if len(*t) == 0 {
		return
	}
	w := tabwriter.NewWriter(out, 0, 0, 1, ' ', 0)
	defer w.Flush()
	if !compared {
		fmt.Fprintln(w, "| Figure\t| Result\t| Unit\t|\n|---\t|--:\t|---\t|")
		for _, r := range *t {
			fmt.Fprintf(w, "| `%s`\t| %s\t| %s\t|\n", r.name, rounded(median(r.values[tree])), r.unit)
		}
		return
	}
	fmt.Fprintln(w, "| Figure\t| Release\t| Tree\t| Unit\t| Ratio\t| Noise\t| Verdict\t|")
	fmt.Fprintln(w, "|---\t|--:\t|--:\t|---\t|--:\t|--:\t|---\t|")
	for _, r := range *t {
		fmt.Fprintf(w, "| `%s`\t| %s\t| %s\t| %s\t| %.2f\t| %.0f %%\t| %s\t|\n",
			r.name, rounded(median(r.values[release])), rounded(median(r.values[tree])), r.unit, r.ratio(), 100*r.noise(), r.verdict())
	}
}

// ratios compares the sides within each round, in which they had the same machine.
func (r *row) ratios() (ratios []float64) {
	for i, v := range r.values[tree] {
		ratios = append(ratios, v/r.values[release][i])
	}
	return ratios
}

func (r *row) ratio() float64 { return median(r.ratios()) }

// noise is twice the mean deviation of the rounds' ratios from their median.
func (r *row) noise() (sum float64) {
	ratios := r.ratios()
	for _, v := range ratios {
		sum += math.Abs(v - median(ratios))
	}
	return 2 * sum / float64(len(ratios))
}

// leastRounds is how many rounds it takes to tell a difference from noise.
const leastRounds = 3

func (r *row) verdict() string {
	switch change := r.ratio() - 1; {
	case len(r.values[tree]) < leastRounds:
		return "too few rounds"
	case !(math.Abs(change) > r.noise()): // also if a median is 0
		return "within noise"
	case (change > 0) == strings.HasSuffix(r.unit, "/s"):
		return "better"
	}
	return "**worse**"
}

func median(of []float64) float64 {
	sorted := slices.Sorted(slices.Values(of))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// rounded keeps three digits, and all that are before the decimal point.
func rounded(v float64) string {
	if v >= 100 {
		return strconv.FormatFloat(v, 'f', 0, 64)
	}
	return strconv.FormatFloat(v, 'g', 3, 64)
}

package books

import (
	"fmt"
	"math"
	"strconv"

	"coop/ui/web/internal/kit"
)

// monthChart is a column chart of the overview's months. Positions are percentages of the plot.
type monthChart struct {
	Columns []monthColumn
	Lines   []gridLine
}

type monthColumn struct{ Class, X, Y, Width, Height string }

type gridLine struct{ Y, Amount string }

// Chart draws income beside spending, or the hours exchanged. It returns nil if all are zero.
func (d overviewPage) Chart() *monthChart {
	var values [][]float64
	var low, high float64
	for _, m := range d.Months {
		month := []float64{kit.ToFloat(m.Income), kit.ToFloat(m.Spending)}
		if m.Exchanged != "" {
			month = []float64{kit.ToFloat(m.Exchanged)}
		}
		for _, n := range month {
			low, high = min(low, n), max(high, n)
		}
		values = append(values, month)
	}
	if low == high {
		return nil
	}
	chart, step := &monthChart{}, gridStep(high-low)
	low, high = math.Floor(low/step)*step, math.Ceil(high/step)*step
	percent := func(share float64) string { return fmt.Sprintf("%.2f%%", 100*share) }
	scaled := func(n float64) string { return percent(n / (high - low)) }
	for n := low; n <= high; n += step {
		chart.Lines = append(chart.Lines, gridLine{scaled(high - n), strconv.FormatFloat(n, 'f', 0, 64)})
	}
	const gap = 0.3 // between two months, as a share of one
	slot := 1 / float64(len(values))
	for i, month := range values {
		width := slot * (1 - gap) / float64(len(month))
		for j, n := range month {
			chart.Columns = append(chart.Columns, monthColumn{
				Class: []string{"first", "second"}[j], X: percent((float64(i)+gap/2)*slot + float64(j)*width),
				Y: scaled(high - max(n, 0)), Width: percent(width), Height: scaled(math.Abs(n)),
			})
		}
	}
	return chart
}

// gridStep returns a round, whole distance that divides a range into at most four parts.
func gridStep(size float64) float64 {
	power := max(1, math.Pow(10, math.Floor(math.Log10(size/4))))
	for _, factor := range []float64{1, 2, 5} {
		if size <= 4*factor*power {
			return factor * power
		}
	}
	return 10 * power
}

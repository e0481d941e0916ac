package compat

import "strings"

// correctedAnswers lists the values that a release's routes gave wrongly for a fixture, each with the right one.
// docs/reference/releases.md has them among the corrected results.
var correctedAnswers = []struct{ home, route, was, is string }{
	// The first period was closed early, and seven later payments are dated in it.
	{thirdFolder + "eva", "/v2/report", `"turnover":"22.50","payments":8,`, `"turnover":"42.50","payments":15,`},
	{thirdFolder + "eva", "/v2/report", `"turnover":"23.00","payments":10,"active":2`, `"turnover":"3.00","payments":3,"active":1`},
	// The table left out the vote that Eva cast for Max.
	{thirdFolder + "eva", "/v2/meeting-minutes", `| no | 0 |\n| abstain | 0 |\n\n| Member`, `| no | 1 |\n| abstain | 0 |\n\n| Member`},
	{thirdFolder + "eva", "/v2/meeting-minutes", `["no","0"],["abstain","0"]]},{"head"`, `["no","1"],["abstain","0"]]},{"head"`},
}

// corrected returns a recorded answer with its [correctedAnswers].
func corrected(home, route, answer string) string {
	path, _, _ := strings.Cut(route, "?")
	for _, c := range correctedAnswers {
		if c.home == home && c.route == path {
			answer = strings.Replace(answer, c.was, c.is, 1)
		}
	}
	return answer
}

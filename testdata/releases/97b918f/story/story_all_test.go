package compat

import "testing"

// tellAll plays the stories that write a fixture. The clocks of backdated and later are 40 and 10 days slow.
func tellAll(t *testing.T, program, backdated, later string) (*story, *secondStory, *thirdStory, *fourthStory, *fifthStory, *lab, *lab) {
	s := tell(newLab(t, only(program)), backdated)
	second, third := tellSecond(s.lab, backdated, later), tellThird(newLab(t, only(program)), program)
	return s, second, third, tellFourth(newLab(t, only(program)), program), tellFifth(newLab(t, only(program)), program),
		tellNetworkRequests(tellSixth(newLab(t, only(program)))), tellTaxReturns(newLab(t, only(program)))
}

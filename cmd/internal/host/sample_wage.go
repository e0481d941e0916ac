package host

import "coop/node/wish"

// payWages books this month's pay for the hours that are confirmed so far. second must have none.
func (b *sampleBuilder) payWages(treasurer, second *samplePerson) {
	month := b.host.Now().Local().Format("2006-01")
	b.do(treasurer, wish.EnterWages{Month: month, Slips: []wish.WageFigures{{Who: boName, Employer: "12.40"}}})
	b.do(second, wish.ReviewWages{Month: month})
}

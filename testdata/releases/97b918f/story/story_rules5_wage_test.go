package compat

import "time"

// payWages decides a rate of pay, and books this month's pay list.
func (s *fifthStory) payWages() {
	month := time.Now().Format("2006-01")
	s.approve(s.eva("wage", "rate", "15"))
	s.eva("hours", "add", "2", "--who", "Max")
	s.eva("wage", "enter", month, "Max=30/24/6")
	s.max("wage", "sign", month)
	s.show("wage rates", "wage show "+month)
}

package api

func classSubject() subject { return subject{} }

package api

func helperSubject() subject { return subject{} }

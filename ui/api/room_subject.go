package api

func roomSubject() subject { return subject{} }

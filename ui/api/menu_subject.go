package api

func menuSubject() subject { return subject{} }

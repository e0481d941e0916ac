package api

func boardSubject() subject { return subject{} }

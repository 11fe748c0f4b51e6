package io.mqcontroller.agent.jobs;

import java.util.ArrayList;
import java.util.List;

/** Owns jobs that end together: those of the process, of its open store, or of one role. For any thread. */
public final class JobScope {
    private final List<Job> jobs = new ArrayList<>();
    private boolean ended;

    /** Returns a job that has not been started. In a scope that has ended, it never runs. */
    public Job add(JobKind kind) {
        return add(kind, "");
    }

    /** @param subject see {@link Job#Job(JobKind, String)} */
    public Job add(JobKind kind, String subject) {
        return own(new Job(kind, subject));
    }

    /** Returns a job that logs its failures as one part of a larger activity. */
    public Job add(JobKind kind, FailureLog shared, String part) {
        return own(new Job(kind, shared, part));
    }

    private synchronized Job own(Job job) {
        jobs.add(job);
        if (ended) {
            job.end();
        }
        return job;
    }

    /** Does not wait for the rounds that are running. */
    public void end() {
        takeAll().forEach(Job::end);
    }

    /** @param timeoutMs for each job's last round */
    public void endAndWait(long timeoutMs) {
        end();
        takeAll().forEach(job -> job.endAndWait(timeoutMs));
    }

    private synchronized List<Job> takeAll() {
        ended = true;
        return List.copyOf(jobs);
    }
}

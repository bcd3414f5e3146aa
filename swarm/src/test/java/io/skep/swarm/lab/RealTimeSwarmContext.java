package io.skep.swarm.lab;

import io.skep.plans.apply.Ownership;
import io.skep.plans.warning.ProgressLine;
import io.skep.swarm.fake.FakeSwarmContext;
import java.time.Duration;
import java.time.Instant;

/** A {@link FakeSwarmContext} that uses the real clock, for tests against real engines. */
final class RealTimeSwarmContext extends FakeSwarmContext {

    RealTimeSwarmContext() {
        super(new Ownership("lab", "3f0c6f3e-0000-4000-8000-000000000001"));
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        Thread.sleep(duration);
    }

    @Override
    public void report(ProgressLine line) {
        super.report(line);
        System.out.println("  " + line.labeledText());
    }
}

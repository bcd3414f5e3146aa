package io.skep.cli.simulated;

import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeMember;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.manager.Autolock;
import java.util.List;
import java.util.Optional;

/**
 * Somebody who runs an autolocked swarm and reads what skep says: who is asked for the unlock key takes a copy and gives it, and who is told that the
 * only manager is locked opens it with that copy. Unasked they do nothing, so that managers which can unlock each other have to.
 */
public final class KeyKeeper {

    private final SimulatedWorld context;
    private Optional<String> copy = Optional.empty();

    public KeyKeeper(SimulatedWorld context) {
        this.context = context;
    }

    /** What is in the environment of skep. */
    public Optional<String> variable(String name) {
        return copy.filter(_ -> name.equals(Autolock.KEY_VARIABLE));
    }

    /** Does what warnings and errors ask for. */
    public void reads(List<String> said) {
        if (said.stream().anyMatch(line -> line.contains("type skep swarm unlock"))) {
            copy.ifPresent(key -> lockedAlone().forEach(member -> member.unlock(key)));
        } else if (said.stream().anyMatch(line -> line.contains(Autolock.KEY_VARIABLE))) {
            context.swarms().stream()
                    .filter(swarm -> !swarm.over() && swarm.holds())
                    .forEach(swarm -> copy = Optional.of(swarm.unlockKey()));
        }
    }

    /** Whether all that a swarm lacks is that its only manager gets the key, of which there is a copy. */
    public boolean canOpen(FakeSwarm swarm) {
        return copy.equals(Optional.of(swarm.unlockKey()))
                && managers(swarm) == 1
                && !lockedAlone().isEmpty();
    }

    private List<FakeMember> lockedAlone() {
        return context.names().stream()
                .map(context::engine)
                .filter(engine -> Optional.ofNullable(engine.swarm())
                        .filter(swarm -> managers(swarm) == 1)
                        .isPresent())
                .map(FakeEngine::member)
                .filter(member -> member.state().equals("locked"))
                .toList();
    }

    public static long managers(FakeSwarm swarm) {
        return swarm.objects("nodes").stream()
                .filter(node -> node.has("ManagerStatus"))
                .count();
    }
}

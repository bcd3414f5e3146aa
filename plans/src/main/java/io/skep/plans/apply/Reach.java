package io.skep.plans.apply;

import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Seen;
import io.skep.plans.state.State;
import java.util.TreeMap;

/**
 * The way to hosts as they are recorded, without a look at all of them before: for commands that ask little and want it at once. Safe for
 * any thread.
 *
 * @param window on what is recorded, which is believed to be there
 */
public record Reach(Setting setting, Window window) {

    /** The way to what a state records. */
    public static Reach of(Setting setting, State state) {
        Facts facts = new Facts();
        TreeMap<Address, Seen> believed = new TreeMap<>();
        state.resources().forEach((address, recorded) -> {
            facts.learn(address, recorded.outputs());
            believed.put(address, new Seen.Present(recorded.spec(), recorded.outputs()));
        });
        return new Reach(setting, new Sight(setting, state.ownership(state.topology()), facts, believed));
    }

    /** A host on which something is to be run; one that does not answer at once is not waited for. */
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        window.look(host);
        Resolution resolution = new Resolution(setting.resolving(), window::outputs);
        return setting.hosts()
                .connect(host, new LocalPaths(setting.folder()).resolve(resolution.clear(window.outputs(host))));
    }
}

package io.skep.drivers.jclouds;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks a cloud and dies after a number of acts that changed something. */
record DyingNodes(NodeService real, AtomicInteger left) implements NodeService {

    private void done(String act) {
        if (left.decrementAndGet() == 0) {
            throw new Killed(act);
        }
    }

    @Override
    public List<CloudNode> list() throws RemoteException, InterruptedException {
        return real.list();
    }

    @Override
    public void make(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException {
        real.make(name, metadata, userData, settings);
        done("make " + name);
    }

    @Override
    public void start(String id) throws RemoteException, InterruptedException {
        real.start(id);
        done("start " + id);
    }

    @Override
    public void destroy(String id) throws RemoteException, InterruptedException {
        real.destroy(id);
        done("destroy " + id);
    }
}

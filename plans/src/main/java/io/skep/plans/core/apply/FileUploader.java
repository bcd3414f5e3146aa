package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/**
 * Brings a file to a host before a plan needs it: one whose content no plan may hold. Whoever calls it sees to it that the file
 * means nothing until the plan takes it up.
 *
 * @param window in which the host was seen
 */
public record FileUploader(OperationContext setting, ReadContext window) {

    /** Writes it as {@link io.skep.plans.remote.Connection#upload(byte[], String, String)} does, readable by root only. */
    public void bring(Address host, byte[] content, String path) throws RemoteException, InterruptedException {
        DeferredValues resolution = new DeferredValues(setting.resolving(), window::outputs);
        setting.hosts()
                .connect(
                        host,
                        new LocalPaths(setting.folder()).resolve(resolution.clear(new JumpResolver(window::outputs).to(host))))
                .upload(content, path, "0600");
    }
}

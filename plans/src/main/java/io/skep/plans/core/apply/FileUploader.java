package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/**
 * Uploads a file that a plan will need but must not contain. The caller must ensure that the file has no effect until
 * the plan uses it.
 *
 * @param window the context in which the host was refreshed
 */
public record FileUploader(OperationContext setting, ReadContext window) {

    /**
     * Writes the file as {@link io.skep.plans.remote.Connection#upload(byte[], String, String)} does, readable by root
     * only.
     */
    public void bring(Address host, byte[] content, String path) throws RemoteException, InterruptedException {
        DeferredValues resolution = new DeferredValues(setting.resolving(), window::outputs);
        setting.hosts()
                .connect(
                        host,
                        new LocalPaths(setting.folder()).resolve(resolution.clear(new JumpResolver(window::outputs).to(host))))
                .upload(content, path, "0600");
    }
}

package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/**
 * Uploads a file that a plan's steps will need but that must not be stored in the plan. The caller must ensure that the
 * file has no effect on the host until a step uses it.
 *
 * @param readContext the context of the refresh that read the host
 */
public record FileUploader(OperationContext context, ReadContext readContext) {

    /**
     * Writes the file as {@link io.skep.plans.remote.Connection#upload(byte[], String, String)} does, readable by root
     * only.
     */
    public void upload(Address host, byte[] content, String path) throws RemoteException, InterruptedException {
        DeferredValues deferredValues = new DeferredValues(context.resolver(), readContext::outputs);
        context.hosts()
                .connect(
                        host,
                        new LocalPaths(context.directory())
                                .resolve(deferredValues.reveal(new JumpResolver(readContext::outputs).resolve(host))))
                .upload(content, path, "0600");
    }
}

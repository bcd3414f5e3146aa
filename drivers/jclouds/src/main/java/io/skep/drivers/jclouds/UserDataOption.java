package io.skep.drivers.jclouds;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jclouds.azurecompute.arm.compute.options.AzureTemplateOptions;
import org.jclouds.cloudstack.compute.options.CloudStackTemplateOptions;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;

/** Hands cloud-init's user data to a machine that is to be made; each cloud has an option of its own for it. */
interface UserDataOption {

    /** The way of each cloud that {@link JcloudsProvider} lists. */
    UserDataOption OF_CLOUDS = (options, userData) -> {
        byte[] bytes = userData.getBytes(StandardCharsets.UTF_8);
        switch (options) {
            case NovaTemplateOptions nova -> nova.userData(bytes);
            case CloudStackTemplateOptions stack -> stack.userData(bytes);
            // Azure wants it encoded, and jclouds leaves that to its caller.
            case AzureTemplateOptions azure ->
                azure.customData(Base64.getEncoder().encodeToString(bytes));
            default -> throw new IllegalStateException("no way to hand user data to " + options.getClass());
        }
    };

    void tell(TemplateOptions options, String userData);
}

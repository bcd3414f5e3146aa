package io.skep.drivers.jclouds;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jclouds.azurecompute.arm.compute.options.AzureTemplateOptions;
import org.jclouds.cloudstack.compute.options.CloudStackTemplateOptions;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;

/** Sets the cloud-init user data for a new machine. Each cloud has its own template option for this. */
interface UserDataOption {

    /** The implementation for the clouds listed in {@link JcloudsProvider}. */
    UserDataOption DEFAULT = (options, userData) -> {
        byte[] bytes = userData.getBytes(StandardCharsets.UTF_8);
        switch (options) {
            case NovaTemplateOptions nova -> nova.userData(bytes);
            case CloudStackTemplateOptions cloudStack -> cloudStack.userData(bytes);
            // Azure requires Base64, and jclouds leaves the encoding to its caller.
            case AzureTemplateOptions azure ->
                azure.customData(Base64.getEncoder().encodeToString(bytes));
            default -> throw new IllegalStateException("cannot set user data on " + options.getClass());
        }
    };

    void setUserData(TemplateOptions options, String userData);
}

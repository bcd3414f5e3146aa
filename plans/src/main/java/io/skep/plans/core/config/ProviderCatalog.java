package io.skep.plans.core.config;

import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.ProviderFunctions;

/** Gives the blocks of Terraform's providers their types. The methods throw a {@link UserError} that says why they cannot. */
public interface ProviderCatalog extends ProviderFunctions {
    /** The source of {@code terraform_data}. It is part of skep, so it is neither installed nor locked. */
    String BUILT_IN = "terraform.io/builtin/terraform";

    /** Returns the version in use, which matches the constraint. */
    String version(String source, String constraint);

    /** Returns the type of a {@code provider} block, for a version that matches the constraint. */
    BlockType configuration(String source, String constraint);

    /** Returns the type of a {@code resource} or {@code data} block that belongs to the given provider configuration. */
    BlockType resource(String source, String constraint, String type, boolean data, Address provider);
}

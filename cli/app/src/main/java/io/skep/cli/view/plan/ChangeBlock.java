package io.skep.cli.view.plan;

/**
 * One rendered change, or several identical ones.
 *
 * @param count the number of resources that change in this way
 * @param title one unstyled line that names the resources
 * @param text the comment lines and the attribute diff, ending with an empty line
 */
public record ChangeBlock(String symbol, int count, String title, String text) {}

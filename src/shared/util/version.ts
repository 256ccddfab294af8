/** The product's version, as in package.json. Packs, stored files and the engine have versions of their own. */
export const PRODUCT_VERSION = '0.12.0';

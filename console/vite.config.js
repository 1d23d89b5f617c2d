import { defineConfig } from "vite";

export default defineConfig({
  // A gateway may serve the console below a path.
  base: "./",
  publicDir: false,
  build: {
    target: "es2022",
    emptyOutDir: true,
    // The content security policy allows nothing inline, and no data: address.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    cssCodeSplit: false,
    reportCompressedSize: false,
  },
});

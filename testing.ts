// The import `strongroom/testing`.
export {};
